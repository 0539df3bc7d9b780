package table

func readODS(*archive, Options) (*Table, error) {
	return nil, &RefusedError{"an OpenDocument file", asSheet}
}

func readMarkup([]byte) (*Table, error) {
	return nil, &RefusedError{"a web page (HTML) or other XML", asSheet}
}
