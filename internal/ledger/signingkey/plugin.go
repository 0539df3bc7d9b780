package signingkey

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"strings"

	"filippo.io/age/plugin"
)

// identityLine begins a key file that an age plugin opens. The identity follows, which tells the plugin which device to ask.
const identityLine = "identity "

// EncryptTo writes the key file's text encrypted for an age plugin, such as one for a hardware key. identityFile is the text
// that the plugin wrote when it was set up. It checks that the plugin can open the result.
func (k *Key) EncryptTo(identityFile []byte, ask Passphrase) ([]byte, error) {
	var lines []string
	for line := range strings.Lines(string(identityFile)) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			lines = append(lines, line)
		}
	}
	if len(lines) != 1 || !strings.HasPrefix(lines[0], "AGE-PLUGIN-") {
		return nil, errors.New("want a file with one identity, which begins with AGE-PLUGIN-NAME")
	}
	id, err := pluginIdentity(lines[0], "the hardware key", ask)
	if err != nil {
		return nil, err
	}
	sealed, err := k.encrypt(id.Recipient())
	if err != nil {
		return nil, err
	}
	if _, err := open(sealed, id); err != nil {
		return nil, fmt.Errorf("checking that the plugin opens the key: %w", err)
	}
	return append([]byte(identityLine+lines[0]+"\n"), sealed...), nil
}

// pluginIdentity returns an identity that runs age-plugin-NAME from the PATH. ask gives its PIN.
func pluginIdentity(text, file string, ask Passphrase) (*plugin.Identity, error) {
	say := func(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) } // such as "touch your key"
	ui := plugin.NewTerminalUI(say, say)
	ui.RequestValue = func(_, _ string, _ bool) (string, error) {
		if ask == nil {
			return "", ErrPassphrase
		}
		answer, err := ask(file)
		return passphraseIn(answer), err
	}
	return plugin.NewIdentity(text, ui)
}

// decryptByPlugin opens a key file that begins with identityLine.
func decryptByPlugin(b []byte, file string, ask Passphrase) ([]byte, error) {
	line, sealed, _ := bytes.Cut(b[len(identityLine):], []byte("\n"))
	id, err := pluginIdentity(string(line), file, ask)
	if err != nil {
		return nil, err
	}
	return open(sealed, id)
}
