package demo

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"time"
)

// process is a node that runs as a process of its own.
type process struct {
	cmd  *exec.Cmd
	log  *bytes.Buffer // what it wrote to standard error; read after done
	done chan struct{}
	err  error // of the process; read after done
}

// patience bounds every wait for a node.
const patience = 2 * time.Minute

// startAll starts all nodes and waits until they are ready. On error it stops them.
func (d *demo) startAll(ctx context.Context, flags func(*member) []string) error {
	for _, m := range d.members {
		if err := d.start(m, flags(m)); err != nil {
			return errors.Join(err, d.stopAll())
		}
	}
	for i, m := range d.members {
		at := "/readyz"
		if !d.fresh && i == len(d.members)-1 {
			at = "/healthz" // the last run forked this log, so its node is never ready
		}
		if err := m.waitFor(ctx, at); err != nil {
			return errors.Join(fmt.Errorf("%s: %w", m.id, err), d.stopAll())
		}
	}
	return nil
}

// start runs a member's node.
func (d *demo) start(m *member, flags []string) error {
	program := d.opts.Node
	if len(program) == 0 {
		self, err := os.Executable()
		if err != nil {
			return err
		}
		program = []string{self}
	}
	args := slices.Concat(program[1:], []string{"run"}, flags)
	p := &process{cmd: exec.Command(program[0], args...), log: &bytes.Buffer{}, done: make(chan struct{})} //nolint:gosec // our own program
	p.cmd.Stderr = p.log
	// Ctrl-C goes to the demo, which stops the node in its own time.
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := p.cmd.Start(); err != nil {
		return fmt.Errorf("starting the node of %s: %w", m.id, err)
	}
	go func() {
		p.err = p.cmd.Wait()
		close(p.done)
	}()
	m.process = p
	return nil
}

// waitFor waits until the node answers 200 at path.
func (m *member) waitFor(ctx context.Context, path string) error {
	return until(ctx, "the node to be ready", func(ctx context.Context) (bool, error) {
		select {
		case <-m.process.done:
			return false, fmt.Errorf("the node ended: %w\n%s", m.process.err, m.process.log)
		default:
		}
		_, code, _ := fetch(ctx, http.MethodGet, m.url()+path, nil) // It fails until the port is open.
		return code == http.StatusOK, nil
	})
}

// until polls done until it returns true or an error, for at most patience.
func until(ctx context.Context, what string, done func(context.Context) (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		ok, err := done(ctx)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return fmt.Errorf("waiting for %s: %w", what, err)
		}
		if ok {
			return nil
		}
		time.Sleep(25 * time.Millisecond)
	}
}

// stopAll ends the nodes in an orderly way, the secretariat's last.
func (d *demo) stopAll() error {
	var errs []error
	for _, m := range slices.Backward(d.members) {
		if m.process != nil {
			_ = m.process.cmd.Process.Signal(syscall.SIGTERM) // it may have ended by itself
		}
	}
	for _, m := range d.members {
		p := m.process
		if p == nil {
			continue
		}
		m.process = nil
		select {
		case <-p.done:
		case <-time.After(patience):
			_ = p.cmd.Process.Kill()
			<-p.done
		}
		if p.err != nil {
			errs = append(errs, fmt.Errorf("the node of %s: %w\n%s", m.id, p.err, p.log))
		}
	}
	return errors.Join(errs...)
}

// ended waits until ctx ends. It returns an error if a node fails first. People may stop one in order to rehearse.
func (d *demo) ended(ctx context.Context) error {
	gone := make(chan string, len(d.members))
	for _, m := range d.members {
		go func(p *process) {
			select {
			case <-p.done:
				if p.err != nil {
					gone <- m.id
				}
			case <-ctx.Done():
			}
		}(m.process)
	}
	select {
	case <-ctx.Done():
		return nil
	case id := <-gone:
		return fmt.Errorf("the node of %s ended by itself", id)
	}
}
