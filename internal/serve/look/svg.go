package look

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

const (
	svgNamespace = "http://www.w3.org/2000/svg"
	rdfNamespace = "http://www.w3.org/1999/02/22-rdf-syntax-ns#"
)

// drawingElements only draw, as do the filters whose names begin with "fe". Scripts, links,
// animations and foreignObject are not among them.
var drawingElements = []string{
	"circle", "clipPath", "defs", "desc", "ellipse", "filter", "g", "image", "line", "linearGradient",
	"marker", "mask", "metadata", "path", "pattern", "polygon", "polyline", "radialGradient", "rect",
	"stop", "style", "svg", "switch", "symbol", "text", "textPath", "title", "tspan", "use",
}

var (
	// plainDoctype declares no entities and no default attributes, which this reader would not see.
	plainDoctype = lazy.Regexp(`^<!DOCTYPE\s+svg[^<>\[]*>$`)
	// ownTarget is a part of the file, or a raster picture that stands in it.
	ownTarget = lazy.Regexp(`^(#|data:image/(png|jpe?g|webp)[;,])`)
	// ownURL is such a target in a style, where it may also be a font.
	ownURL = lazy.Regexp(`url\(\s*["']?(#|data:)`)
	// loading finds the ways in which a style names another file. A backslash could spell each.
	loading = lazy.Regexp(`url\(|@import|image-set\(|image\(|src\(|\\`)
	length  = lazy.Regexp(`^\s*([0-9.]+)(px|pt|mm|cm|in)?\s*$`)
)

// checkSVG returns the ratio of an SVG file, or an error if it could run or load anything when
// somebody opens it as a page of its own. It refuses and never repairs, so that the logo which is
// served is the one that the city chose.
func checkSVG(file []byte) (ratio float64, err error) {
	d := xml.NewDecoder(bytes.NewReader(file))
	d.CharsetReader = asciiOnly
	for {
		start := d.InputOffset()
		token, err := d.Token()
		if errors.Is(err, io.EOF) && ratio > 0 {
			return ratio, nil
		}
		if err != nil {
			return 0, fmt.Errorf("it can't be read as SVG (%w)", err)
		}
		switch t := token.(type) {
		case xml.Directive:
			if !plainDoctype.Match(file[start:d.InputOffset()]) {
				err = errors.New("its DOCTYPE is not that of a plain SVG")
			}
		case xml.ProcInst:
			if t.Target != "xml" && t.Target != "xpacket" { // The second wraps Adobe's metadata.
				err = fmt.Errorf("it has the instruction <?%s>", t.Target)
			}
		case xml.StartElement:
			err = checkElement(d, t)
			if err == nil && ratio == 0 {
				ratio, err = ratioOf(t)
			}
		}
		if err != nil {
			return 0, err
		}
	}
}

// asciiOnly reads a file that names one of the encodings which drawing programs claim for plain
// ASCII. The decoder still refuses any byte that is not UTF-8.
func asciiOnly(charset string, r io.Reader) (io.Reader, error) {
	if !slices.Contains([]string{"iso-8859-1", "us-ascii", "windows-1252"}, strings.ToLower(charset)) {
		return nil, errors.New("want UTF-8")
	}
	return r, nil
}

// checkElement checks an element's name and attributes. It also reads and checks a style's text.
func checkElement(d *xml.Decoder, e xml.StartElement) error {
	name := e.Name.Local
	draws := e.Name.Space == svgNamespace && (slices.Contains(drawingElements, name) || strings.HasPrefix(name, "fe"))
	// Drawing programs leave notes in namespaces of their own. Browsers act only on those of the W3C.
	isNote := e.Name.Space == rdfNamespace || !strings.Contains(e.Name.Space, "w3.org")
	if !draws && !isNote {
		return fmt.Errorf("it has the element <%s>, and a logo may only draw", name)
	}
	for _, a := range e.Attr {
		key := strings.ToLower(a.Name.Local)
		switch {
		case a.Name.Space == "" && strings.HasPrefix(key, "on"):
			return fmt.Errorf("its <%s> has the script %s", name, a.Name.Local)
		case key == "base", key == "href" && !ownTarget.MatchString(a.Value):
			return fmt.Errorf("its <%s> refers to %.60q, which is not in the file", name, a.Value)
		case a.Name.Space == "" && key != "id" && !strings.HasPrefix(key, "data-") && loads(a.Value):
			return fmt.Errorf("the %s of its <%s> may load another file", a.Name.Local, name)
		}
	}
	if name != "style" {
		return nil
	}
	return checkStyle(d)
}

// checkStyle reads a style element to its end. Comments and CDATA sections may split a word, so its
// text is checked as a whole.
func checkStyle(d *xml.Decoder) error {
	var text []byte
	for {
		token, err := d.Token()
		if err != nil {
			return fmt.Errorf("it can't be read as SVG (%w)", err)
		}
		switch t := token.(type) {
		case xml.CharData:
			text = append(text, t...)
		case xml.Comment:
		case xml.EndElement:
			if loads(string(text)) {
				return errors.New("its <style> may load another file")
			}
			return nil
		default:
			return errors.New("its <style> holds more than text")
		}
	}
}

func loads(style string) bool {
	return loading.MatchString(ownURL.ReplaceAllString(strings.ToLower(style), " "))
}

// ratioOf returns the width of a file's first element, divided by its height.
func ratioOf(root xml.StartElement) (float64, error) {
	if root.Name != (xml.Name{Space: svgNamespace, Local: "svg"}) {
		return 0, fmt.Errorf("it does not begin with <svg xmlns=%q>", svgNamespace)
	}
	values := map[string]string{}
	for _, a := range root.Attr {
		values[a.Name.Local] = a.Value
	}
	width, height := number(values["width"]), number(values["height"])
	if box := strings.Fields(strings.ReplaceAll(values["viewBox"], ",", " ")); width*height == 0 && len(box) == 4 {
		width, height = number(box[2]), number(box[3])
	}
	if width*height == 0 {
		return 0, errors.New("it has neither a viewBox nor a width and a height")
	}
	return width / height, nil
}

// number returns a length without its unit, or 0 if it is none, such as "100%".
func number(s string) float64 {
	parts := length.FindStringSubmatch(s)
	if parts == nil {
		return 0
	}
	n, err := strconv.ParseFloat(parts[1], 32)
	if err != nil {
		return 0
	}
	return n
}
