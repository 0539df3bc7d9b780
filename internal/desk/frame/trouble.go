package frame

import (
	"errors"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ErrNotFound is what a page returns if its address names nothing.
var ErrNotFound = errors.New("there is no such page")

// Trouble is an error in words. Details are in English.
type Trouble struct {
	Unchecked bool // the node's answer could not be checked, so what was sent may be in the log

	Text    words.Phrase
	Items   []words.Phrase
	Details []string
}

// TroubleOf words an error with the message id. It adds the error's remedy, or advice if the network is in the way.
func (v *Visit) TroubleOf(id string, err error) *Trouble {
	t := &Trouble{Text: v.Say(id), Details: slices.DeleteFunc(strings.Split(err.Error(), "\n"), func(s string) bool { return s == "" })}
	t.Items = v.remedy(err)
	if obstacle := string(client.ObstacleOf(err)); obstacle != "" && !strings.HasPrefix(id, "network.") {
		t.Items = []words.Phrase{v.Say("network." + obstacle), v.Say("network." + obstacle + ".help")}
	}
	return t
}

// WrongPassphrase words a signingkey.ErrPassphrase, with its remedy if it has one.
func (v *Visit) WrongPassphrase(err error) *Trouble {
	return &Trouble{Text: v.Say("desk.wrong.passphrase"), Items: v.remedy(v.Hinted(err))}
}

// remedy words the remedy of an error, if it has one.
func (v *Visit) remedy(err error) []words.Phrase {
	if advised, ok := errors.AsType[*office.Error](err); ok && advised.Remedy != "" {
		return []words.Phrase{v.Say("remedy." + string(advised.Remedy))}
	}
	return nil
}

// Notice is a line above a page, which leads to what the officer must do before she can sign.
type Notice struct {
	Text   words.Phrase
	Action words.Link
}

// NoticeOf returns a notice that leads to the page of the officer's key. It takes two message ids.
func (v *Visit) NoticeOf(text, action string) *Notice {
	return &Notice{v.Say(text), words.Link{Text: v.Say(action), Href: v.Link("/start", "back", v.Here())}}
}

// RefusalError is an answer that needs only its message.
type RefusalError struct {
	Status int
	id     string
	args   []any
}

// Refuse returns a *RefusalError.
func Refuse(status int, id string, args ...any) error { return &RefusalError{status, id, args} }

// In returns the message in a language.
func (e *RefusalError) In(l *words.Language) words.Phrase { return l.Say(e.id, e.args...) }

func (e *RefusalError) Error() string { return e.In(words.English()).String() }
