package alliance

import (
	"context"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// splitArgs separates the numbers of requests from the names of files. A number may be typed as several groups of digits.
func splitArgs(args []string) (numbers []act.Number, files []string, err error) {
	var digits string
	for _, arg := range args {
		if strings.Trim(arg, "0123456789- ") != "" {
			files = append(files, arg)
			continue
		}
		digits += arg
		if n, err := act.ReadNumber(digits); err == nil {
			numbers, digits = append(numbers, n), ""
		}
	}
	if digits != "" {
		_, err := act.ReadNumber(digits)
		return nil, nil, app.Usage(err, "ask for the number again: it is six groups of five digits")
	}
	return numbers, files, nil
}

// readActs reads the acts that a command's arguments name, by number or by file. They must be of the given kinds.
func readActs(ctx context.Context, a *app.App, in *remote.Registry, registry string, args []string, kinds ...act.Kind) (out []*membership.Paper, err error) {
	numbers, files, err := splitArgs(args)
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		p, err := readActFile(file, kinds...)
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	for _, n := range numbers {
		p, err := membership.GetRequest(ctx, a.Profile(), in, registry, n, kinds...)
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, nil
}
