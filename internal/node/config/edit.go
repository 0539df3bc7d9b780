package config

import (
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// Mark returns the path of a file that names the command which is rewriting a node's folder. No node
// starts while it is there.
func Mark(file string) string { return file + ".unfinished" }

// Unfinished returns what the Mark says, or "".
func Unfinished(file string) string {
	command, _ := os.ReadFile(Mark(file)) // There is usually none.
	return string(command)
}

// Edit changes settings in a file, and keeps its order and its comments. A key is a path such as
// "members.0.url", and the value nil removes it.
func Edit(file string, settings map[string]any) error {
	b, err := userfile.ReadText(file, maxFile)
	if err != nil {
		return err
	}
	var tree any
	comments := yaml.CommentMap{}
	if err := yaml.UnmarshalWithOptions(withOneAnchor(textfile.Decode(b)), &tree, yaml.UseOrderedMap(), yaml.CommentToMap(comments)); err != nil {
		return err
	}
	for _, key := range slices.Sorted(maps.Keys(settings)) {
		tree = with(tree, strings.Split(key, "."), settings[key])
	}
	if b, err = yaml.MarshalWithOptions(tree, yaml.WithComment(comments), yaml.IndentSequence(true)); err == nil {
		_, err = Parse(b, filepath.Dir(file))
	}
	if err != nil {
		return fmt.Errorf("changing %s: %w", file, err)
	}
	return durable.WriteFile(file, b, 0o600)
}

func with(tree any, path []string, value any) any {
	if len(path) == 0 {
		return value
	}
	if list, ok := tree.([]any); ok {
		i, _ := strconv.Atoi(path[0]) // Callers name members that they have read.
		list[i] = with(list[i], path[1:], value)
		return list
	}
	items, _ := tree.(yaml.MapSlice)
	i := slices.IndexFunc(items, func(item yaml.MapItem) bool { return item.Key == path[0] })
	if i < 0 {
		i, items = len(items), append(items, yaml.MapItem{Key: path[0]})
	}
	if items[i].Value = with(items[i].Value, path[1:], value); items[i].Value == nil {
		items = slices.Delete(items, i, i+1)
	}
	if len(items) == 0 {
		return nil
	}
	return items
}

// GossipSettings returns what Edit must set so that other members reach a host at a public host and
// port. A pilot listens on a port that the kernel chooses; any other is the operator's choice, and stays.
func (c *Config) GossipSettings(public string) map[string]any {
	settings := map[string]any{"grpc.gossip": public}
	if listen := c.GossipListener(public); listen != c.GRPC.Listen {
		settings["grpc.listen"] = listen
	}
	return settings
}

// GossipListener returns grpc.listen as it is after GossipSettings.
func (c *Config) GossipListener(public string) string {
	if strings.HasSuffix(c.GRPC.Listen, ":0") {
		return ListenerFor(public)
	}
	return c.GRPC.Listen
}

// ListenerFor returns the address to listen on for a public host and port: on all interfaces, unless
// that host is this machine's loopback.
func ListenerFor(public string) string {
	host, port, err := net.SplitHostPort(public)
	if err != nil || host == "localhost" || net.ParseIP(host).IsLoopback() {
		return public
	}
	return ":" + port
}
