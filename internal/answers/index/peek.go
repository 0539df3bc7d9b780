package index

import "context"

// HasMember reports whether the index in a folder lists a present or former member. It only reads,
// so a node may be using the folder.
func HasMember(ctx context.Context, dir, id string) (has bool, err error) {
	c, err := connect(ctx, (&Index{dir: dir}).path(), "ro")
	if err != nil {
		return false, err
	}
	defer c.close()
	for range c.rows(ctx, "SELECT 1 FROM city WHERE city = ?", id) {
		has = true
	}
	return has, c.err
}
