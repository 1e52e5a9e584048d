// Package guestexectest has a fake qemu-guest-agent that runs its commands on the test's machine.
package guestexectest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"sync"

	"github.com/micacloud/mica/internal/guest/guestexec"
)

// Agent returns a fake agent. Its commands have only the given environment.
func Agent(env ...string) guestexec.Agent {
	type object = map[string]any
	var results sync.Map // by process ID
	return func(ctx context.Context, text string) (string, error) {
		var request struct {
			Execute   string
			Arguments struct {
				Path  string
				Input []byte `json:"input-data"`
				PID   int
			}
		}
		if err := json.Unmarshal([]byte(text), &request); err != nil {
			return "", err
		}
		var result any
		switch request.Execute {
		case "guest-info":
			result = object{"version": "7.2.0", "supported_commands": []object{
				{"name": "guest-exec", "enabled": true}, {"name": "guest-exec-status", "enabled": true},
			}}
		case "guest-exec":
			var stdout, stderr bytes.Buffer
			cmd := exec.CommandContext(ctx, request.Arguments.Path)
			cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = env, bytes.NewReader(request.Arguments.Input), &stdout, &stderr
			err := cmd.Run()
			if cmd.ProcessState == nil {
				return "", err
			}
			results.Store(cmd.Process.Pid, object{
				"exited": true, "exitcode": cmd.ProcessState.ExitCode(), "out-data": stdout.Bytes(), "err-data": stderr.Bytes(),
			})
			result = object{"pid": cmd.Process.Pid}
		case "guest-exec-status":
			result, _ = results.LoadAndDelete(request.Arguments.PID)
		}
		if result == nil {
			return "", fmt.Errorf("invalid request %s", text)
		}
		answer, err := json.Marshal(object{"return": result})
		return string(answer), err
	}
}
