package eventbus

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/net/internet"
)

// ErrFinal says that another try would fail as well.
var ErrFinal = errors.New("permanent failure")

// final marks an error as ErrFinal.
func final(err error) error { return fmt.Errorf("%w: %w", err, ErrFinal) }

// Targets configures the destinations of events.
type Targets struct {
	// Operator is the only account that may use command and file targets, because they run on the servers.
	Operator string
	Commands map[string]string // the command for each name
	Dir      string            // the directory of file targets
	// Reach has networks that webhooks may be in besides the internet.
	Reach []netip.Prefix
	// Mail sends topics' messages to email addresses. It is nil without a mail server.
	Mail *Mailer

	once   sync.Once
	client *http.Client
	files  sync.Mutex

	unasked unaskedMail
}

// The ARN of one of Mica's own targets is one of these prefixes, followed by a name or a URL.
var (
	commandARN = arn.Of("mica", "", "", "command/")
	fileARN    = arn.Of("mica", "", "", "file/")
	webhookARN = arn.Of("mica", "", "", "webhook/")
)

const (
	// patience is how long a target may take.
	patience = 20 * time.Second
	// maxFile is the size at which a file of events is rotated. It then replaces the previous file.
	maxFile = 64 << 20
)

var fileName = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$`)

// Check returns an error if an account may not use a target.
func (t *Targets) Check(account, target string) error {
	if name, ok := strings.CutPrefix(target, commandARN); ok {
		if t.Commands[name] == "" || account != t.Operator {
			return fmt.Errorf("the command %q is not available to this account: "+
				"only the operator account can use commands, which are defined with --event-command NAME=PROGRAM", name)
		}
		return nil
	}
	if name, ok := strings.CutPrefix(target, fileARN); ok {
		if !fileName.MatchString(name) || account != t.Operator {
			return fmt.Errorf("invalid file target %q: only the operator account can use files, and names can contain only letters, digits, "+
				"dots, underscores and hyphens", name)
		}
		return nil
	}
	if topic, ok := parseTopic(target); ok {
		if !IsTopicOf(model.Owned{Account: account, Region: topic.Region}, target) {
			return errors.New("the topic must belong to the same account")
		}
		return nil
	}
	if queue.IsARN(target) {
		return nil // its policy decides at each delivery
	}
	if err := CheckWebhook(target); err != nil {
		return errors.New("the target must be an SNS topic, an SQS queue, a URL (https://HOST/PATH), " + commandARN + "NAME or " + fileARN + "NAME")
	}
	return nil
}

// CheckWebhook reports why a text is neither a webhook's URL nor its ARN.
func CheckWebhook(target string) error {
	_, err := webhook(target)
	return err
}

// Post sends a JSON document to a webhook, once.
func (t *Targets) Post(ctx context.Context, webhook string, document []byte) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return t.post(ctx, &model.EventTarget{ARN: webhook}, document)
}

func webhook(target string) (*url.URL, error) {
	u, err := url.Parse(strings.TrimPrefix(target, webhookARN))
	if err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.Host == "" || u.User != nil {
		return nil, errors.New("the target must be a URL (https://HOST/PATH, or " + webhookARN + "https://HOST/PATH), " + commandARN + "NAME or " + fileARN + "NAME")
	}
	return u, nil
}

// Send delivers an event to a target.
func (t *Targets) Send(ctx context.Context, r *model.EventRule, to *model.EventTarget, event []byte) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if err := t.Check(r.Account, to.ARN); err != nil {
		return final(err)
	}
	body, err := targetInput(r, to, newSource(event))
	if err != nil {
		return final(err)
	}
	if name, ok := strings.CutPrefix(to.ARN, commandARN); ok {
		return t.run(ctx, t.Commands[name], r, body)
	}
	if name, ok := strings.CutPrefix(to.ARN, fileARN); ok {
		return t.append(filepath.Join(t.Dir, name), body)
	}
	return t.post(ctx, to, body)
}

func (t *Targets) run(ctx context.Context, program string, r *model.EventRule, body []byte) error {
	cmd := exec.CommandContext(ctx, program)
	cmd.Stdin, cmd.Env, cmd.WaitDelay = bytes.NewReader(body), append(os.Environ(), "MICA_EVENT_RULE="+r.Name), time.Second
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s: %w: %s", program, err, out[:min(len(out), 500)])
	}
	return nil
}

func (t *Targets) append(path string, body []byte) error {
	t.files.Lock()
	defer t.files.Unlock()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	if info, err := os.Stat(path); err == nil && info.Size() > maxFile {
		if err := os.Rename(path, path+".1"); err != nil {
			return err
		}
	}
	f, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(append(bytes.ReplaceAll(body, []byte("\n"), []byte(" ")), '\n'))
	return errors.Join(err, f.Close())
}

func (t *Targets) post(ctx context.Context, to *model.EventTarget, body []byte) error {
	u, err := webhook(to.ARN)
	if err != nil {
		return final(err)
	}
	q := u.Query()
	for k, v := range to.Query {
		q.Set(k, v)
	}
	u.RawQuery = q.Encode()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, u.String(), bytes.NewReader(body))
	if err != nil {
		return final(err)
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "Mica-Events")
	for k, v := range to.Headers {
		req.Header.Set(k, v)
	}
	resp, err := t.http().Do(req)
	if refused, ok := errors.AsType[*internet.RefusedError](err); ok { // only the operator sees errors of deliveries
		return final(fmt.Errorf("%s is in a private network or in one of this machine's networks; to allow it, add %s to %s",
			refused.Host, refused.Address, refused.Flag))
	}
	if e, ok := errors.AsType[*url.Error](err); ok { // it has the URL, with any token in it
		return fmt.Errorf("%s: %w", u.Host, e.Err)
	} else if err != nil {
		return err
	}
	defer resp.Body.Close()
	_, _ = io.CopyN(io.Discard, resp.Body, 64<<10) // so that the connection can be used again
	switch {
	case resp.StatusCode < 300:
		return nil
	case resp.StatusCode/100 == 5, resp.StatusCode == http.StatusTooManyRequests, resp.StatusCode == http.StatusRequestTimeout:
		return fmt.Errorf("%s answers %s", u.Host, resp.Status)
	}
	return fmt.Errorf("%s answers %s: %w", u.Host, resp.Status, ErrFinal)
}

// http returns the client for webhooks, whose URLs accounts choose.
func (t *Targets) http() *http.Client {
	t.once.Do(func() { t.client = internet.Dialer{Allow: t.Reach, Flag: "--event-reach"}.Client() })
	return t.client
}
