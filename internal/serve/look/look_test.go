package look

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/jpeg"
	"image/png"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestContrastIsThatOfWCAG(t *testing.T) {
	for c, want := range map[colour]float64{{}: 21, white: 1, {0x76, 0x76, 0x76}: 4.54, {0xff}: 4, {0, 0, 0xff}: 8.59} {
		if got := contrast(c, white); math.Abs(got-want) > 0.005 {
			t.Errorf("contrast(%v, white) = %.3f, want %.2f", c, got, want)
		}
	}
}

func TestAColourPassesOrNamesOneThatDoes(t *testing.T) {
	ground := colour{0xf2, 0xf4, 0xef} // of the light scheme, on which buttons stand
	if css, err := os.ReadFile("../describe/styles/1-base.css"); err != nil || !bytes.Contains(css, []byte("--ground: "+ground.String())) {
		t.Fatalf("the site's ground is not %v (%v)", ground, err)
	}
	offered := regexp.MustCompile(`passes as "(.*)"`)
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		asked := colour{byte(random.Uint32()), byte(random.Uint32()), byte(random.Uint32())}
		c, err := parseColour(asked.String())
		if err != nil {
			c, err = parseColour(offered.FindStringSubmatch(err.Error())[1])
			if contrast(c, white) > 4.7 {
				t.Errorf("for %v it offers %v, which is darker than it must be", asked, c)
			}
		}
		if err != nil || contrast(c, white) < 4.5 || contrast(c, ground) < 3 {
			t.Errorf("%v leads to %v (%v), which fails", asked, c, err)
		}
	}
}

func TestTheColourReplacesNoMeaning(t *testing.T) {
	set := regexp.MustCompile(`--[a-z]+:`).FindAllString(string(colour{}.stylesheet()), -1)
	if !slices.Equal(set, []string{"--brand:"}) {
		t.Errorf("the stylesheet sets %v, want only --brand", set)
	}
}

func TestMistakesAreNamed(t *testing.T) {
	for want, s := range map[string]Settings{
		`4.47:1, and WCAG AA asks for 4.5:1. The same hue passes as "#767676"`: {Colour: "#777"},
		`"red" is no colour`:               {Colour: "red"},
		`"#000;}a{" is no colour`:          {Colour: "#000;}a{"},
		"101 characters":                   {Name: strings.Repeat("市", 101)},
		"one line":                         {Name: "a\nb"},
		"on another server":                {Logo: "https://city.example/logo.png"},
		"privacy: ":                        {Privacy: "javascript:alert(1)"},
		"site: ":                           {Site: "www.city.example"},
		"Write https://city.example":       {EmbedIn: []string{"https://city.example/cameras"}},
		`"*" is not`:                       {EmbedIn: []string{"*"}},
		`"https://*.city.example" is not`:  {EmbedIn: []string{"https://*.city.example"}},
		`[1]: "https://a.example; x" is n`: {EmbedIn: []string{"https://a.example/", "https://a.example; x"}},
		"names 21 sites":                   {EmbedIn: make([]string, 21)},
	} {
		if err := s.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Check(%+v) = %v, want %q in it", s, err, want)
		}
	}
}

func svg(inner string) string {
	return `<svg xmlns="http://www.w3.org/2000/svg" xmlns:x="http://www.w3.org/1999/xlink" viewBox="0 0 30 10">` + inner + `</svg>`
}

func raster(t testing.TB, width int) (asPNG, asJPEG string) {
	t.Helper()
	var p, j bytes.Buffer
	picture := image.NewGray(image.Rect(0, 0, width, 10))
	if png.Encode(&p, picture) != nil || jpeg.Encode(&j, picture, nil) != nil {
		t.Fatal("the picture can't be written")
	}
	return p.String(), j.String()
}

func TestLogoIsKnownByItsContent(t *testing.T) {
	asPNG, asJPEG := raster(t, 30)
	asWebP, _ := base64.StdEncoding.DecodeString("UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==")
	for _, c := range []struct {
		file, extension string
		ratio           float64
	}{
		{asPNG, ".png", 3},
		{asJPEG, ".jpg", 3},
		{string(asWebP), ".webp", 1},
		{"\ufeff\n" + svg(`<style>.a { fill: url("#g") }</style><use x:href="#a" fill="url(#g)"/>`), ".svg", 3},
		{`<?xml version="1.0" encoding="iso-8859-1"?><!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "svg11.dtd">` + svg(""), ".svg", 3},
		{svg(`<view xmlns="http://www.inkscape.org/namespaces/inkscape"/><image href="data:image/png;base64,AA"/>`), ".svg", 3},
		{`<svg xmlns="http://www.w3.org/2000/svg" width="20mm" height="10mm"/>`, ".svg", 2},
	} {
		if l, err := ParseLogo([]byte(c.file)); err != nil || l.Extension != c.extension || l.Ratio != c.ratio {
			t.Errorf("ParseLogo(%.90q) = %v, want %s with the ratio %v", c.file, err, c.extension, c.ratio)
		}
	}
}

func TestLogoThatRunsLoadsOrIsBrokenIsRefused(t *testing.T) {
	asPNG, asJPEG := raster(t, 30)
	wide, _ := raster(t, maxLogoPixels+1)
	for _, file := range []string{
		"", "GIF89a", "%PDF-1.7", "<html></html>", `<svg viewBox="0 0 1 1"/>`, wide,
		asPNG[:len(asPNG)-20], asJPEG[:len(asJPEG)-20], svg("<g>"),
		`<svg xmlns="http://www.w3.org/2000/svg" width="100%"/>`,
		`<?xml-stylesheet href="a.xsl"?>` + svg(""),
		`<!DOCTYPE svg [<!ATTLIST svg onload CDATA "f()">]>` + svg(""),
		svg(`<script>f()</script>`),
		svg(`<metadata><h:script xmlns:h="http://www.w3.org/1999/xhtml">f()</h:script></metadata>`),
		svg(`<foreignObject/>`),
		svg(`<g onload="f()"/>`),
		svg(`<a href="#a"/>`),
		svg(`<set attributeName="href" to="javascript:f()"/>`),
		svg(`<use x:href="data:image/svg+xml,a"/>`),
		svg(`<image href="https://other.example/a.png"/>`),
		svg(`<g fill="URL(//other.example/a)"/>`),
		svg(`<g style="fill: u\72l(//other.example/a)"/>`),
		svg(`<style>@im<!-- -->port "a.css";</style>`),
		svg(`<style>@im<g>x</g>port "a.css";</style>`),
	} {
		if _, err := ParseLogo([]byte(file)); err == nil {
			t.Errorf("ParseLogo(%.200q) takes it", file)
		}
	}
}

func TestFromNodeFile(t *testing.T) {
	dir := t.TempDir()
	file, logo := filepath.Join(dir, "node.yaml"), filepath.Join(dir, "logo.png")
	text := "members:\n- city: xx-plain\n- city: nl-town\n  data: d\n  look: {logo: logo.png, embed_in: [HTTPS://Town.example/]}\n"
	if os.WriteFile(file, []byte(text), 0o600) != nil || os.WriteFile(logo, []byte(svg("")), 0o600) != nil {
		t.Fatal("the files can't be written")
	}
	looks, err := FromNodeFile(file)
	if err != nil || len(looks) != 1 || looks[0].City != "nl-town" || looks[0].Logo.Extension != ".svg" || looks[0].Origins[0] != "https://town.example" {
		t.Errorf("FromNodeFile = %+v, %v", looks, err)
	}
	if err := os.WriteFile(file, []byte(strings.Replace(text, "logo:", "logos:", 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := FromNodeFile(file); err == nil || !strings.Contains(err.Error(), "look.logos") {
		t.Errorf("with a mistyped key, FromNodeFile = %v", err)
	}
	if err := os.WriteFile(logo, []byte(svg(strings.Repeat(" ", maxLogoBytes))), 0o600); err != nil {
		t.Fatal(err)
	}
	if l, err := Open("nl-town", Settings{Name: "Town", Logo: logo}); err == nil || l.Name != "Town" || l.Logo != nil {
		t.Errorf("with a logo that is too large, Open = %+v, %v, want the rest and an error", l, err)
	}
}

func FuzzParseLogo(f *testing.F) {
	asPNG, asJPEG := raster(f, 30)
	for _, seed := range []string{asPNG, asJPEG, svg(`<style>a{}</style><use href="#a"/>`)} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		if l, err := ParseLogo(file); err == nil && (l.Ratio <= 0 || math.IsInf(l.Ratio, 0)) {
			t.Errorf("the ratio is %v", l.Ratio)
		}
	})
}
