package observatory

import (
	"bytes"
	"fmt"
	"net/url"
	"strconv"
	"strings"
)

// productToken is the name by which a robots.txt addresses this program.
const productToken = "cityproof"

// maxRobots is how many bytes of a robots.txt count (RFC 9309, section 2.5).
const maxRobots = 500 << 10

// robots holds the rules of one robots.txt that apply to this program. The zero value allows
// everything.
type robots []robotsRule

type robotsRule struct {
	allow   bool
	pattern string // in the spelling of robotsPath, but with its wildcards and a final $
}

// parseRobots reads a robots.txt as RFC 9309 has it. It cannot fail: a line that does not parse is
// passed over, and the others count (section 2.3.1.5).
func parseRobots(text []byte) robots {
	if len(text) > maxRobots {
		// Half a line would allow or forbid more than its author wrote.
		text = text[:bytes.LastIndexAny(text[:maxRobots+1], "\r\n")+1]
	}
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	var ours, anybodys robots
	var named bool         // some group names us, so those for * don't count
	var forUs, forAll bool // whom the current group addresses
	var groupHasRules bool
	for line := range strings.FieldsFuncSeq(string(text), func(r rune) bool { return r == '\r' || r == '\n' }) {
		line, _, _ = strings.Cut(line, "#")
		key, value, ok := strings.Cut(line, ":")
		if !ok {
			continue
		}
		value = strings.TrimSpace(value)
		switch key = strings.ToLower(strings.TrimSpace(key)); key {
		case "user-agent":
			if groupHasRules {
				forUs, forAll, groupHasRules = false, false, false
			}
			forUs = forUs || namesUs(value)
			forAll = forAll || value == "*"
			named = named || forUs
		case "allow", "disallow":
			groupHasRules = true
			if value == "" {
				continue
			}
			rule := robotsRule{allow: key == "allow", pattern: robotsPattern(value)}
			if forUs {
				ours = append(ours, rule)
			} else if forAll {
				anybodys = append(anybodys, rule)
			}
		}
	}
	if named {
		return ours
	}
	return anybodys
}

// namesUs reports whether a user-agent line has our product token, as "Cityproof/1.0" does.
func namesUs(agent string) bool {
	agent = strings.ToLower(agent)
	rest := strings.TrimLeft(agent, "abcdefghijklmnopqrstuvwxyz_-")
	return agent[:len(agent)-len(rest)] == productToken
}

// allows reports whether the address may be read. The longest rule that matches decides, and Allow
// wins a tie (section 2.2.2).
func (r robots) allows(address *url.URL) bool {
	path := robotsPath(address.RequestURI())
	allowed, longest := true, -1
	for _, rule := range r {
		n := len(rule.pattern)
		if (n > longest || n == longest && rule.allow) && rule.matches(path) {
			allowed, longest = rule.allow, n
		}
	}
	return allowed || path == "/robots.txt"
}

// matches takes the pieces between wildcards at their first place, which needs no backtracking.
func (r robotsRule) matches(path string) bool {
	pattern, toEnd := strings.CutSuffix(r.pattern, "$")
	piece, pattern, wild := strings.Cut(pattern, "*")
	path, ok := strings.CutPrefix(path, piece)
	for ok && wild {
		piece, pattern, wild = strings.Cut(pattern, "*")
		if !wild && toEnd {
			return strings.HasSuffix(path, piece)
		}
		_, path, ok = strings.Cut(path, piece)
	}
	return ok && (!toEnd || path == "")
}

// robotsPattern spells a rule like a path, and keeps its special characters (section 2.2.3).
func robotsPattern(rule string) string {
	rule, toEnd := strings.CutSuffix(rule, "$")
	pieces := strings.Split(rule, "*")
	for i, piece := range pieces {
		pieces[i] = robotsPath(piece)
	}
	if toEnd {
		return strings.Join(pieces, "*") + "$"
	}
	return strings.Join(pieces, "*")
}

// robotsPath gives equal paths one spelling. An unreserved character of RFC 3986 is never escaped.
// A delimiter stays as it is written, because %2F is no slash. All else is escaped in capitals,
// and so are * and $, which thereby match the rules %2A and %24.
func robotsPath(path string) string {
	const (
		unreserved = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~"
		delimiters = ":/?#[]@!&'()+,;="
	)
	var b strings.Builder
	inQuery := false
	for i := 0; i < len(path); i++ {
		c, escaped := path[i], false
		if c == '%' && i+2 < len(path) {
			if n, err := strconv.ParseUint(path[i+1:i+3], 16, 8); err == nil {
				c, escaped = byte(n), true
				i += 2
			}
		}
		// In a query these delimit nothing, so ?to=https://a is ?to=https%3A%2F%2Fa (figure 4).
		isData := escaped || inQuery && (c == ':' || c == '/')
		if strings.IndexByte(unreserved, c) >= 0 || !isData && strings.IndexByte(delimiters, c) >= 0 {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, "%%%02X", c)
		}
		inQuery = inQuery || c == '?' && !escaped
	}
	return b.String()
}
