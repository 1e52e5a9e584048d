package guestexec

import (
	"context"
	"errors"
	"strings"
	"testing"
)

func answering(answer string) Agent {
	return func(context.Context, string) (string, error) { return answer, nil }
}

func TestBadAnswersBecomeShortErrors(t *testing.T) {
	for want, answer := range map[string]string{
		"malformed":   `{"return":{"pid":"one"}}`,
		"larger than": `{"return":{"exited":true,"out-data":"` + strings.Repeat("YWFh", maxAnswer/4) + `"}}`,
		"guest: aaa":  `{"return":{"exited":true,"exitcode":1,"err-data":"` + strings.Repeat("YWFh", 1000) + `"}}`,
	} {
		if _, err := answering(answer).Run(t.Context(), "true"); err == nil || !strings.Contains(err.Error(), want) || len(err.Error()) > 400 {
			t.Errorf("got %.500v, want a short error with %q", err, want)
		}
	}
}

func TestADisabledAgentIsRecognized(t *testing.T) {
	agent := answering(`{"return":{"supported_commands":[{"name":"guest-exec","enabled":false},{"name":"guest-exec-status","enabled":true}]}}`)
	if _, err := agent.Version(t.Context()); !errors.Is(err, ErrDisabled) {
		t.Errorf("got %v", err)
	}
}
