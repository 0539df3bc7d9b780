package finding

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
)

// LetterFile names the copy of a letter. The copies are the only memory of when a city was told.
// topic is a Topic or a NodeTopic.
func LetterFile(topic, day string) string { return "letter-" + topic + "-" + day + ".txt" }

// NodeTopic is the topic of a letter about what a city's node lacks. A letter about late duties
// does not tell the city of that.
func NodeTopic(city string) string { return "node-" + city }

// Topic is that of a letter about all that fails one rule, or without a rule about all that is overdue.
func Topic(city, rule string) string {
	if rule == "" {
		return city
	}
	return rule + "-" + city
}

// ToldOn returns the days of the letters in a folder that have a topic, the oldest first.
func ToldOn(folder, topic string) (days []string, err error) {
	entries, err := os.ReadDir(folder)
	for _, e := range entries {
		day := strings.TrimSuffix(strings.TrimPrefix(e.Name(), "letter-"+topic+"-"), ".txt")
		if rulebook.IsDay(day) && e.Name() == LetterFile(topic, day) {
			days = append(days, day)
		}
	}
	return days, err
}

var (
	// ErrNoDay means that a text is no day in the form YYYY-MM-DD.
	ErrNoDay = errors.New("when did you tell the city?")
	// ErrUnrecorded means that no letter has the day. It is only a warning, because the city may
	// have been told in another way.
	ErrUnrecorded = errors.New("there is no copy of a letter to this city of that day")
)

// EarlyError says that a city still has time to reply.
type EarlyError struct {
	Days int    // that a city has
	From string // the first day for a finding
}

func (e *EarlyError) Error() string {
	return fmt.Sprintf("the city has %d days from being told, so a finding would be void before %s", e.Days, e.From)
}

// CheckTold checks the day on which a city is said to have been told. wait is the number of days
// that it then has, and letters are the days from ToldOn. The error is ErrNoDay, an *EarlyError or
// ErrUnrecorded.
func CheckTold(told, today string, wait int, letters []string) error {
	if !rulebook.IsDay(told) {
		return ErrNoDay
	}
	if from := rulebook.AddDays(told, wait); from > today {
		return &EarlyError{wait, from}
	}
	if !slices.Contains(letters, told) {
		return ErrUnrecorded
	}
	return nil
}
