package notify

import (
	"net/textproto"
	"strconv"
	"testing"
)

func TestARefusalIsAboutTheAccountOrAMailbox(t *testing.T) {
	for answer, want := range map[string]bool{
		"421 4.4.2 Message submission rate for this client has exceeded the configured limit": true,
		"432 4.3.2 Concurrent connections limit exceeded":                                     true,
		"454 4.7.0 Try again later":                                                           true,
		"530 5.7.0 Authentication required":                                                   true,
		"550 5.4.5 Daily user sending limit exceeded":                                         true,
		"554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException":            true,
		"450 4.7.1 <a@dorp.example>: Recipient address rejected: Rate limit reached":          true,
		"452 4.5.3 Too many recipients":                                                       true,
		"550 5.1.1 No such user":                                                              false,
		"550 <rate@dorp.example> is unknown":                                                  false,
		"552 Mailbox is over quota":                                                           false,
		"450 4.2.1 The user is receiving mail at a rate that prevents more":                   false,
		"454 4.7.1 <a@dorp.example>: Relay access denied":                                     false,
		"554 5.7.1 This looks like spam":                                                      false,
	} {
		code, _ := strconv.Atoi(answer[:3])
		if got := isAboutTheAccount(&textproto.Error{Code: code, Msg: answer[4:]}); got != want {
			t.Errorf("isAboutTheAccount(%q) = %v, want %v", answer, got, want)
		}
	}
}
