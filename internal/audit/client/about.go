package client

import (
	"context"
	"encoding/json"
	"net/url"
)

// About is the answer to GET /api/v1/about. Like all in this file, it is the node's word.
type About struct {
	Name string `json:"name"` // of the city; empty while it is not known
	// Copies has the addresses of followers, which no registry lists.
	Copies []string `json:"copies"`
	// Operator is the name of whoever runs the city's pilot; empty: none is given, or it is in no pilot.
	Operator string `json:"operator,omitempty"`
	// Links has the city's links by their keys in the setting look. A reader must check each.
	Links map[string]string `json:"links,omitempty"`
}

// Dates is the answer to GET /api/v1/dates: the city's duties that have a day.
type Dates struct {
	Overdue   int    `json:"overdue"`
	NextDueOn string `json:"next_due_on,omitempty"`
}

// GetAbout asks a city's node.
func GetAbout(ctx context.Context, node Getter) (About, error) {
	return getJSON[About](ctx, node, "api/v1/about", 1<<20)
}

// GetDates asks a city's node.
func GetDates(ctx context.Context, node Getter) (Dates, error) {
	return getJSON[Dates](ctx, node, "api/v1/dates", 1<<10)
}

// GetOpenComplaints asks a city's node how many complaints wait for an answer.
func GetOpenComplaints(ctx context.Context, node Getter) (int, error) {
	count, err := getJSON[struct{ Open int }](ctx, node, "api/v1/complaints/open", 1<<10)
	return count.Open, err
}

// HoldsComplaint asks a city's node whether its tray has the text of a ticket about a record. Nothing proves the answer.
func HoldsComplaint(ctx context.Context, node Getter, record, ticket string) (bool, error) {
	query := url.Values{"about": {record}, "ticket": {ticket}}
	answer, err := getJSON[struct{ Held bool }](ctx, node, "api/v1/complaints/open?"+query.Encode(), 1<<10)
	return answer.Held, err
}

// GetErasedCount asks a node how many texts are erased in all the logs that it shows.
func GetErasedCount(ctx context.Context, node Getter) (int, error) {
	list, err := getJSON[struct{ Total int }](ctx, node, "en/erased.json", 8<<20)
	return list.Total, err
}

func getJSON[T any](ctx context.Context, node Getter, path string, limit int) (answer T, _ error) {
	b, err := node.Get(ctx, path, limit)
	if err != nil {
		return answer, err
	}
	err = json.Unmarshal(b, &answer)
	return answer, err
}
