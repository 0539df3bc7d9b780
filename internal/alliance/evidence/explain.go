package evidence

import "strings"

// Explain returns the text that commands and alerts print: what was proven, what it means, what not to conclude, and
// what to do first. Each paragraph is one line, and the text ends in a newline.
func (f *Finding) Explain() string {
	text := f.advice()
	paragraphs := []string{"Proven: " + f.String(), "What it means: " + text.means}
	paragraphs = append(paragraphs, "What to do first:")
	for i, step := range text.first {
		paragraphs = append(paragraphs, string(rune('1'+i))+". "+step)
	}
	paragraphs = append(paragraphs, text.not)
	return strings.Join(paragraphs, "\n") + "\n"
}

// advice is the guidance that goes with a proof.
type advice struct {
	means string
	first []string
	not   string
}

const (
	keepIt = "Keep the evidence file as it is, every byte, and send copies to other cities: it proves itself, whoever hands it on."
	askOut = "Reach the people who run it by a way that does not depend on their servers (telephone), and read them the sizes and roots."
)

func (f *Finding) advice() advice {
	switch {
	case f.Accused == AccusedKey:
		return advice{
			means: "The key is stopped now, and the proof does not show when it signed. What the owner signs with its present keys is not touched by this.",
			first: []string{
				keepIt,
				"Tell the owner of the key: it is in other hands, or an old machine of theirs still runs.",
				"Go on as before with the owner's present keys.",
			},
			not: "Do not conclude that the owner lied: a thief can sign this without them.",
		}
	case f.Registry && f.Accused == AccusedLog:
		return advice{
			means: "The registry says who is a member and whose keys count. There are two versions of that, and other cities may have " +
				"another than you.",
			first: []string{
				"Do not cosign the registry, and act on no entry that is newer than the last one on which both versions agree.",
				keepIt,
				"Reach the other cities by telephone, and compare which of the two roots each of you holds.",
				"Only the holders of the root keys can end it: a new root version names the history to continue from.",
			},
			not: "Do not pick a side alone, and do not conclude who did it: stolen keys, a copied machine and a restored backup look the same.",
		}
	case f.Accused == AccusedWitness:
		return advice{
			means: "This witness does not keep its word, which is to vouch for one history that only grows. Its cosignatures of any log are worth nothing now.",
			first: []string{
				"Do not count this key's cosignatures.",
				keepIt,
				askOut + " If it is yours: stop it. A witness whose state was lost or restored must not go on with its key; give it a new one.",
				"The root holders replace the witness in a new root.json.",
			},
			not: "Do not conclude that the log " + f.log() + " forked: that needs evidence of its own, with the log's signatures. " +
				"Most often a machine was restored from a backup.",
		}
	}
	return advice{
		means: "Not everybody was shown the same log. A receipt that is true in one of the two histories may be missing in the other, " +
			"so rely only on receipts that the witnesses have made final.",
		first: []string{
			"Do not vouch for this log. The alliance's nodes stop by themselves.",
			keepIt,
			askOut,
			"Keep your own copy of the log, and ask others for the head that they hold: it shows who was shown what.",
			"If the log is yours: stop the node, and look for a second machine that runs with the same key (a copy, a restored " +
				"backup) and for signs that the key was stolen. Delete nothing in data and state.",
		},
		not: "Do not conclude why it happened: a lie, a stolen key, a copied machine and a restored backup look the same.",
	}
}
