package workspace

import "github.com/cityproof/cityproof/internal/ledger/stopfile"

// StopListPrefix begins the name of a folder's copy of the stop list. The city's id follows, because
// one folder may serve several cities, and none may get the list of another.
const StopListPrefix = stopfile.FolderPrefix

// StopList returns the folder's copy of a city's stop list.
func (f Folder) StopList(city string) stopfile.File {
	return stopfile.File{Path: f.Path(StopListPrefix + city), City: city}
}
