package words

import "github.com/cityproof/cityproof/internal/ground/lazy"

// formula matches the start of a formula. Spreadsheets in many countries also split a line at semicolons or tabs, and
// then a cell can begin in the middle of a text.
var formula = lazy.Regexp(`(^|[;\t\r\n])([ "]*[=+@-])|^([\t\r])`)

// Cell returns text as a cell of a CSV file that no spreadsheet takes for a formula (threat T-38).
func Cell(text string) string { return formula.ReplaceAllString(text, "$1'$2$3") }
