package textwidth

import "github.com/rivo/uniseg"

// Of returns uniseg.StringWidth(text). That looks each letter up in several tables, which takes most of
// the time of a long workbook or printout. Plain Latin letters need none of them.
func Of(text string) int {
	const firstAccented, firstCombining = 0xC0, 0x300
	width := 0
	for _, r := range text {
		if r < ' ' || r > '~' && r < firstAccented || r >= firstCombining {
			return uniseg.StringWidth(text)
		}
		width++
	}
	return width
}
