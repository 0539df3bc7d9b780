package folder

// Probe asks a running pilot whether it could work as an alliance's host.
type Probe struct {
	// ID sets this question apart from earlier ones.
	ID string `json:"id"`
	// Listen and AllowPrivate are grpc.listen and peers.allow_private at its next start.
	Listen       string `json:"listen"`
	AllowPrivate bool   `json:"allow_private"`
	// Partners are whom it must reach.
	Partners []ProbedPartner `json:"partners"`
}

// ProbedPartner has a partner's addresses. GRPC may be empty.
type ProbedPartner struct {
	URL  string `json:"url"`
	GRPC string `json:"grpc"`
}

// Findings answer a Probe. Each says what is wrong, or is empty.
type Findings struct {
	ID     string `json:"id"`
	Listen string `json:"listen"`
	// Partners has one for each of the Probe's.
	Partners []string `json:"partners"`
}
