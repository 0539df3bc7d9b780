package words

import (
	"slices"
	"strings"
)

// fixedPurposes are the purposes from which Korea's national layout for cameras lets a city choose,
// each with the end of its message's id.
var fixedPurposes = [][2]string{
	{"생활방범", "crime"}, {"차량방범", "vehicle_crime"}, {"교통단속", "traffic_enforcement"}, {"교통정보수집", "traffic_information"},
	{"어린이보호", "children"}, {"쓰레기단속", "dumping"}, {"시설물관리", "facilities"}, {"재난재해", "disasters"},
	{"다목적", "several"}, {"기타", "other"},
}

// FixedPurpose returns this language's words for a text that is exactly one of the purposes of Korea's
// national layout for cameras. It returns nil for any other text, and in Korean.
func (l *Language) FixedPurpose(text string) Phrase {
	i := slices.IndexFunc(fixedPurposes, func(p [2]string) bool { return p[0] == text })
	if i < 0 || l.tag == "ko" {
		return nil
	}
	return l.Say("record.fixed_purpose." + fixedPurposes[i][1])
}

// Purposes returns a city's text with this language's words before each part that is a FixedPurpose:
// "Crime prevention (생활방범)". An import puts "; " between the purposes of a list's places.
func (l *Language) Purposes(text Phrase) Phrase {
	if len(text) != 1 {
		return text
	}
	isFixed := func(part string) bool { return l.FixedPurpose(part) != nil }
	parts := strings.Split(text[0].Text, "; ")
	if !slices.ContainsFunc(parts, isFixed) {
		return text
	}

	var all []Phrase
	for _, part := range parts {
		own := Own(part, text[0].Lang)
		if isFixed(part) {
			own = Join(" ", l.FixedPurpose(part), InBrackets(Own(part, "ko")))
		}
		all = append(all, own)
	}
	return Join("; ", all...)
}
