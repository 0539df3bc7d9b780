package connect

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
)

// lastFolderName is the file in the user's settings with the path of the folder that a double-click opens.
const lastFolderName = "desk-folder.txt"

// OpenedFolder is where an officer's drafts are.
type OpenedFolder struct {
	Path string
	// Workspace is the zero value if the folder has none.
	Workspace shorthand.Workspace
	// Remembered says that it was her folder before.
	Remembered bool
}

// OpenFolder finds the folder and its workspace. folder must be empty if the options say Movable.
func (o *Officer) OpenFolder(folder string) (opened OpenedFolder, err error) {
	if o.opts.Movable {
		if folder != "" {
			return opened, office.Misuse.Of(errors.New("--last chooses the folder"), "leave out the folder, or --last")
		}
		opened.Path, opened.Remembered = o.lastFolder()
		opened.Workspace, err = o.Folder(opened.Path)
		if errors.As(err, new(*fs.PathError)) { // The first page lets the officer name another.
			err = nil
		}
		return opened, err
	}
	if opened.Path, err = filepath.Abs(folder); err == nil {
		_, err = os.ReadDir(opened.Path)
	}
	if err != nil {
		return opened, office.Misuse.Of(err, "name the folder that is to hold the drafts, or give --last. For a table, choose Bring a file at the desk, or see it first with cityproof try FILE")
	}
	if err := o.readWorkspace(opened.Path); err != nil {
		return opened, err
	}
	opened.Workspace = o.ws
	if o.opts.Key != "" && o.ws.Node != "" && !o.Key().Locked { // A mistyped name must not lead to a new key.
		_, err = o.readKey("")
	}
	return opened, err
}

// lastFolder returns the folder that the desk remembers, or else the one that it proposes.
func (o *Officer) lastFolder() (folder string, remembered bool) {
	b, err := userfile.Read(o.user.ConfigFile(lastFolderName), maxSetting)
	if folder = strings.TrimSpace(string(b)); err == nil && folder != "" {
		return folder, true
	}
	return filepath.Join(o.user.Documents(), "Cityproof"), false
}

// remember makes a folder the one that a double-click opens. A desk that was given its folder does
// not take that place from another.
func (o *Officer) remember(folder string) error {
	if last, remembered := o.lastFolder(); remembered && (last == folder || !o.opts.Movable) {
		return nil
	}
	return o.user.SaveSetting(lastFolderName, []byte(folder+"\n"))
}

// readWorkspace reads a folder's workspace. If it has none, the desk asks for the node.
func (o *Officer) readWorkspace(folder string) error {
	file := cmp.Or(o.opts.Workspace, NearestWorkspace(folder))
	ws, err := FindWorkspace(file, folder)
	if err != nil || file == "" && o.opts.Node == "" {
		return err
	}
	if ws.Node = cmp.Or(o.opts.Node, ws.Node); ws.Node == "" || ws.Language == "" {
		return office.Misuse.Of(errors.New("the desk must know your city's node and language"),
			"write a file cityproof.yaml in "+folder+" with two lines, such as node: https://register.town.example and language: en")
	}
	o.opts.Workspace, o.ws = file, ws
	o.findTrust()
	return nil
}

// Folder implements start.Setup.
func (o *Officer) Folder(folder string) (shorthand.Workspace, error) {
	if o.opts.Operator != nil {
		return o.seatWorkspace()
	}
	if !filepath.IsAbs(folder) {
		return shorthand.Workspace{}, fmt.Errorf("%q is not a whole path, such as %s", folder, filepath.Join(o.user.Documents(), "Cityproof"))
	}
	_, err := os.ReadDir(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return shorthand.Workspace{}, nil
	}
	if err == nil {
		err = o.readWorkspace(folder)
	}
	if err != nil || o.ws.Node == "" {
		return shorthand.Workspace{}, err
	}
	_ = o.remember(folder) // Without that, the next start asks again.
	return o.ws, nil
}

// Settle implements start.Setup.
func (o *Officer) Settle(folder string, ws shorthand.Workspace) error {
	text, err := WorkspaceText(ws)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o750); err != nil {
		return err
	}
	if file := filepath.Join(folder, shorthand.WorkspaceFile); o.opts.Operator == nil || !exists(file) { // A served city may join again after a pilot's restore.
		if err := durable.WriteFile(file, text, 0o644); err != nil {
			return err
		}
	}
	_, err = o.Folder(folder)
	if err == nil && o.opts.Operator != nil {
		err = o.opts.Operator.Joined()
	}
	return err
}
