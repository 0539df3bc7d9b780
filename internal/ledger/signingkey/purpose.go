package signingkey

// Purpose says what a key of this role is for, and what to do when it is lost or stolen. Commands print both when they make one.
func (r Role) Purpose() (use, ifLost string) {
	const change = "make another with cityproof keygen, and enter it with cityproof member change --new."
	switch r {
	case Publisher:
		return "signs your city's declarations.",
			"If it is lost or stolen, tell a colleague at once. In an alliance they run cityproof key retire; otherwise the node's operator ends it."
	case Recovery:
		return "changes your city's keys together with one officer's key, and does nothing alone. So get a second officer: if the only one loses their key, the alliance's root holders must sign. Move it to a safe, away from the officers' keys.",
			"If it is lost or stolen, " + change
	case Root:
		return "signs root.json and the decisions about members, together with other holders. Keep it off the network.",
			"If it is lost or stolen, the other holders replace it with cityproof alliance next-root."
	case Secretariat:
		return "admits members, together with a colleague's key.", "If it is lost or stolen, the root holders replace it with cityproof alliance next-root."
	case Log:
		return "signs every checkpoint of the log. A log has two such keys: Ed25519 and ML-DSA-44.",
			"If it is lost, put it back from the node's backup; without one a lone log ends, and a member's log gets new keys (cityproof-node help runbook#when-something-is-lost). " +
				"If it is stolen, stop the node and tell everybody who reads the log. In an alliance, replace both with cityproof member change --new."
	case Witness:
		return "cosigns the checkpoints of other logs.", "If it is lost or stolen, or state/witness is lost, " + change + " It counts from the next root.json on."
	case Mirror:
		return "cosigns the checkpoints of logs that this node has copied.", "If it is lost or stolen, " + change + " It counts from the next root.json on."
	case Node:
		return "signs what the node itself states.", "If it is lost or stolen, " + change
	case TLS:
		return "identifies this node to the other members' nodes.", "If it is lost or stolen, " + change
	}
	return "", ""
}
