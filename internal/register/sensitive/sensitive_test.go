package sensitive

import (
	"strings"
	"testing"
)

func TestWhatIsSensitive(t *testing.T) {
	for want, texts := range map[Kind][]string{
		Secret: {
			"rtsp://viewer:Made-up@192.0.2.10:554/live", "See ftp://a:Made-up@x#/@host.example.", "https://cams.example/x.cgi?user=a&pwd=Made-up",
			"https://cams.example/?a=1&amp;access_token=Made-up", "cams.example/v?apiKey=Made-up", "rtsp://cams.example/user=admin_password=Made-up_channel=1",
			"https://maps.example/?key=Made-up-0123456789abcdef", "https://Made-up-0123456789abcdef@git.example/a",
		},
		Network: {"00:00:5E:00:53:01", "00-00-5e-00-53-af", "Pole 4 (192.0.2.10)", "http://192.0.2.10/live", "2001:db8::1"},
		Phone: {
			"Lensworks (07700 900123)", "+31 20 555 0100", "(202) 555-0100", "01.99.00.12.34", "担当 03-5555-0100", "Tel. 55501000",
			"０３－５５５５－０１００", "٠٥٥٥٥٥٠١٠٠", "020–5550100", "020\u00a05550100",
		},
		"": {
			"https://city.example:8443/@town?key=parking", "https://city.example/doc/0123456789", "info@city.example", "01-02-2024 10:30", "2024-01-02T10:30:00",
			"52.0123456789, 4.0123456789", "Regulation 2016/679, article 6.1.2.3", "1,000,000,000", "ISO 27001:2022", "A password protects it.",
		},
	} {
		for _, text := range texts {
			if got := In(text); got != want || strings.Contains(Mask(text), "Made-up") || In(Mask(text)) == Secret {
				t.Errorf("In(%q) = %q, want %q; it is shown as %q", text, got, want, Mask(text))
			}
		}
	}
}
