package observatory

import (
	"math/rand/v2"
	"net/url"
	"regexp"
	"strings"
	"testing"
)

func TestRobotsRules(t *testing.T) {
	const all = "User-agent: *\n"
	padding := strings.Repeat("#", maxRobots-len(all+"\nDisallow: /a"))
	for _, c := range []struct {
		name, text, path string
		want             bool
	}{
		{"no rules allow all", "", "/a", true},
		{"a page is no robots.txt", "<html><p>Disallow: /</p></html>", "/a", true},
		{"an empty rule forbids nothing", all + "Disallow:", "/a", true},
		{"a rule outside a group is passed over", "Disallow: /a\n" + all + "Disallow: /b", "/a", true},
		{"the lines that parse count", "Disallow: /b\nnonsense\n" + all + "Crawl-delay: soon\nDisallow: /a", "/a", false},
		{"a byte order mark and CR", "\ufeffUSER-AGENT : *\rdisallow:/a # why\r", "/a", false},
		{"Allow wins a tie", all + "Disallow: /a\nAllow: /a", "/a", true},
		{"Allow wins a tie in any order", all + "Allow: /a\nDisallow: /a", "/a", true},
		{"the longest rule wins", all + "Allow: /a\nDisallow: /a/b\nAllow: /", "/a/b/c", false},
		{"paths have case", all + "Disallow: /A", "/a", true},
		{"our group replaces that of all", all + "Disallow: /\nUser-agent: CityProof/2\nDisallow: /b", "/a", true},
		{"even an empty one", all + "Disallow: /\nUser-agent: cityproof", "/a", true},
		{"our groups are joined", "User-agent: cityproof\nDisallow: /b\nUser-agent: cityproof\nDisallow: /a", "/a", false},
		{"a group has several agents", "User-agent: cityproof\n\nSitemap: x\nUser-agent: b\nDisallow: /a", "/a", false},
		{"a part of our name is not ours", "User-agent: city\nUser-agent: cityproof-x\nDisallow: /", "/a", true},
		{"a query is matched", all + "Disallow: /*?*start=", "/a?n=1&start=5", false},
		{"the end is matched", all + "Disallow: /*.csv$", "/a.csv?x", true},
		{"letters are decoded", all + "Disallow: /%62az", "/b%61z", false},
		{"other scripts are encoded", all + "Disallow: /ツ", "/%e3%83%84", false},
		{"an escaped slash is no slash", all + "Disallow: /a/b", "/a%2Fb", true},
		{"an address in a query", all + "Disallow: /a?to=https://b", "/a?to=https%3A%2F%2Fb", false},
		{"a star is written escaped", all + "Disallow: /a-%2A", "/a-*", false},
		{"and is then no wildcard", all + "Disallow: /a-%2A", "/a-b", true},
		{"a dollar inside a rule is itself", all + "Disallow: /a?$limit", "/a?%24limit=1", false},
		{"robots.txt is always allowed", all + "Disallow: /", "/robots.txt", true},
		{"the last whole line counts", all + padding + "\nDisallow: /a\nAllow: /a", "/a", false},
		{"half a line does not", all + padding + "\nDisallow: /ab", "/a", true},
	} {
		address, err := url.Parse("https://register.example" + c.path)
		if err != nil {
			t.Fatal(err)
		}
		if got := parseRobots([]byte(c.text)).allows(address); got != c.want {
			t.Errorf("%s: allows(%s) = %v, want %v", c.name, c.path, got, c.want)
		}
	}
}

func TestRobotsWildcardsAgreeWithRegexp(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	word := func(letters string) string {
		b := []byte("/")
		for range random.IntN(6) {
			b = append(b, letters[random.IntN(len(letters))])
		}
		return string(b)
	}
	for range 5000 {
		rule, path := word("ab*")+[]string{"", "$"}[random.IntN(2)], word("ab")
		want := regexp.MustCompile("^" + strings.ReplaceAll(rule, "*", ".*")).MatchString(path)
		if got := (robotsRule{pattern: robotsPattern(rule)}).matches(path); got != want {
			t.Fatalf("%q matches %q = %v, want %v", rule, path, got, want)
		}
	}
}

func FuzzParseRobots(f *testing.F) {
	f.Add("User-agent: *\nDisallow: /a*%2f$\n", "/a%")
	f.Fuzz(func(t *testing.T, text, path string) {
		parseRobots([]byte(text)).allows(&url.URL{Path: path})
		if once := robotsPath(path); robotsPath(once) != once {
			t.Errorf("robotsPath(%q) = %q, which has a second spelling", path, once)
		}
	})
}
