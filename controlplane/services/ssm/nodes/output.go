package nodes

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	logsapi "github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	// These are AWS's limits, in GetCommandInvocation and in ListCommandInvocations.
	maxStdout, maxStderr = 24000, 8000
	maxSummary           = 2500

	// An account's stored output is limited to 16 MiB, because servers keep their state in memory.
	outputBlock     = 2 << 10
	maxOutputBlocks = 8192

	// maxLogged limits each output stream in CloudWatch Logs.
	maxLogged   = 256 << 10
	maxLogEvent = 32 << 10
)

// storeOutput keeps the beginning of a step's output, and deletes the account's oldest output to make room.
func (a *attempt) storeOutput(tx *store.Tx) error {
	row := &model.StepOutput{
		ID: store.Key(a.inv.ID, a.step().Name), Account: a.inv.Account, Created: tx.Now(),
		Stdout: guest.Clip(a.answer.Stdout, maxStdout), Stderr: guest.Clip(a.answer.Stderr, maxStderr),
	}
	row.Blocks = uint8((len(row.Stdout)+len(row.Stderr))/outputBlock + 1)
	account := store.Key(row.Account, "")
	for old := range store.StepOutputsByBlock.Prefix(tx, account) {
		if store.StepOutputsByBlock.Count(tx, account)+int(row.Blocks) <= maxOutputBlocks {
			break
		}
		if err := store.StepOutputs.Delete(tx, old.ID); err != nil {
			return err
		}
	}
	return store.StepOutputs.Put(tx, row)
}

// outputOf returns a step's output. Standard error ends with Mica's note on the step.
func outputOf(r store.Reader, inv *model.Invocation, step model.StepResult) (stdout, stderr string) {
	switch row := store.StepOutputs.Get(r, store.Key(inv.ID, step.Name)); {
	case row != nil && (store.Closed(row.Stdout) || store.Closed(row.Stderr)):
		stderr = "This server lacks the key that seals the output.\n"
	case row != nil:
		stdout, stderr = row.Stdout, row.Stderr
	case step.HasOutput:
		stderr = "The output was deleted to make room for newer output.\n"
	}
	if step.Note != "" {
		stderr += step.Note + "\n"
	}
	return stdout, stderr
}

// logOutput sends a step's output to CloudWatch Logs with the permissions of the instance's role, as Amazon's agent does.
func (s *service) logOutput(ctx context.Context, db store.DB, a *attempt) error {
	if s.lines == nil {
		return errors.New("this cloud stores no logs")
	}
	for name, text := range map[string]string{"stdout": a.answer.Stdout, "stderr": a.answer.Stderr} {
		if text == "" {
			continue
		}
		stream := strings.Join([]string{a.cmd.ID, a.inv.Instance, strings.ReplaceAll(a.step().Name, ":", "-"), name}, "/")
		err := db.Update(ctx, store.Meta{Action: "logs:CreateLogStream", Actor: a.inv.Instance}, func(tx *store.Tx) error {
			return s.prepareStream(ctx, tx, a, stream)
		})
		if err == nil {
			err = s.lines.Write(ctx, db, a.cmd.Owned, a.cmd.LogGroup, stream, logEvents(text, a.now))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *service) prepareStream(ctx context.Context, tx *store.Tx, a *attempt, stream string) error {
	i, group := store.Instances.Get(tx, a.inv.Instance), &a.cmd.LogGroup
	if i == nil {
		return errNoInstance
	}
	c, err := s.asInstance(ctx, tx, i)
	if err == nil && !store.LogGroupsByName.Has(tx, store.Key(i.Account, i.Region, *group)) {
		_, err = s.env.Run(c, "logs:CreateLogGroup", &logsapi.CreateLogGroupRequest{LogGroupName: group})
	}
	if err == nil {
		_, err = s.env.Run(c, "logs:CreateLogStream", &logsapi.CreateLogStreamRequest{LogGroupName: group, LogStreamName: &stream})
	}
	if err != nil && !apierr.Is(err, "ResourceAlreadyExistsException") {
		return err
	}
	return s.env.Check(c, "logs:PutLogEvents", &logsapi.PutLogEventsRequest{LogGroupName: group, LogStreamName: &stream})
}

// logEvents splits output into events, at the ends of lines where possible.
func logEvents(text string, at time.Time) (events []model.LogEvent) {
	for text != "" {
		n := len(text)
		if n > maxLogEvent {
			n = cmp.Or(strings.LastIndexByte(text[:maxLogEvent], '\n')+1, maxLogEvent)
		}
		events, text = append(events, model.LogEvent{At: at.UnixMilli(), Message: guest.Clip(text, n)}), text[n:]
	}
	return events
}
