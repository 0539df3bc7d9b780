package profile

import "golang.org/x/sys/windows"

// movableDocuments returns the folder for documents, which is often on a server or in OneDrive.
func movableDocuments() string {
	folder, _ := windows.KnownFolderPath(windows.FOLDERID_Documents, windows.KF_FLAG_DEFAULT) // "" after an error
	return folder
}
