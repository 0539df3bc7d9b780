package news

import (
	"fmt"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// MaxAbout is the most records that one notice names. A longer update has several notices.
const MaxAbout = 50

const nicknamePrefix = "list-update-"

// Nickname returns that of an update's notice with a number, from 1. stem is made of letters and
// digits, and tells the update from all others of its log.
func Nickname(stem string, n int) string { return fmt.Sprint(nicknamePrefix, stem, "-", n) }

// StemOf returns the stem of a notice's nickname, or "" if that is no update's.
func StemOf(nickname string) string {
	rest, isUpdate := strings.CutPrefix(nickname, nicknamePrefix)
	stem, n, _ := strings.Cut(rest, "-")
	if !isUpdate || n == "" || strings.Trim(n, "0123456789") != "" {
		return ""
	}
	return stem
}

// UpdateOf returns the stem of an update's notice, and "" for any other body.
func UpdateOf(b *declarationv1.Body) string {
	if b.GetNotice().GetType() != declarationv1.NoticeType_NOTICE_TYPE_CHANGE {
		return ""
	}
	return StemOf(b.GetNickname())
}
