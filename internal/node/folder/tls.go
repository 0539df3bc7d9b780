package folder

import (
	"crypto/tls"

	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// maxPEM bounds a file of TLS certificates or of their key, in bytes.
const maxPEM = 1 << 20

// ReadKeyPair reads the TLS certificate of the public ports, and its key.
func ReadKeyPair(certificateFile, keyFile string) (tls.Certificate, error) {
	certificate, err := userfile.ReadText(certificateFile, maxPEM)
	if err != nil {
		return tls.Certificate{}, err
	}
	key, err := userfile.ReadText(keyFile, maxPEM)
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(textfile.Lines(certificate), textfile.Lines(key))
}
