package announce

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
)

// Message is the document that a webhook gets. A mail has only its subject and its text.
type Message struct {
	Subject string `json:"subject"`
	// Text describes all changes. The webhooks of Slack and Mattermost show this field.
	Text     string            `json:"text"`
	New      []problem.Problem `json:"new,omitempty"`
	Worsened []problem.Problem `json:"worsened,omitempty"`
	Resolved []Resolved        `json:"resolved,omitempty"`
	// More counts the changes that the lists leave out.
	More int `json:"more,omitempty"`
}

// Resolved is a problem that has ended.
type Resolved struct {
	ID       string           `json:"id"`
	Severity problem.Severity `json:"severity"`
	Title    string           `json:"title"`
}

// mostListed limits each list of a message.
const mostListed = 25

// Test returns the message that tests a target.
func Test() Message {
	return Message{Subject: "Mica: test message", Text: "This is a test. Mica sends the problems of its cloud to this address."}
}

func (m *Message) add(p problem.Problem, isNew bool) {
	if isNew {
		m.New = append(m.New, p)
	} else {
		m.Worsened = append(m.Worsened, p)
	}
}

func (m *Message) isEmpty() bool { return len(m.New)+len(m.Worsened)+len(m.Resolved) == 0 }

// atLeast returns the changes that a target wants.
func (m *Message) atLeast(lowest problem.Severity) Message {
	minor := func(p problem.Problem) bool { return !p.Severity.AtLeast(lowest) }
	return Message{
		New:      slices.DeleteFunc(slices.Clone(m.New), minor),
		Worsened: slices.DeleteFunc(slices.Clone(m.Worsened), minor),
		Resolved: slices.DeleteFunc(slices.Clone(m.Resolved), func(r Resolved) bool { return !r.Severity.AtLeast(lowest) }),
	}
}

// describe shortens the lists, and writes the subject and the text.
func (m *Message) describe(console string) {
	total := len(m.New) + len(m.Worsened) + len(m.Resolved)
	m.New = m.New[:min(len(m.New), mostListed)]
	m.Worsened = m.Worsened[:min(len(m.Worsened), mostListed)]
	m.Resolved = m.Resolved[:min(len(m.Resolved), mostListed)]

	var paragraphs []string
	for _, p := range slices.Concat(m.New, m.Worsened) {
		title := string(p.Severity) + ": " + p.Title
		if p.Account != "" {
			title += " (account " + cmp.Or(p.AccountName, p.Account) + ")"
		}
		paragraphs = append(paragraphs, title+"\n"+p.Cause+"\n  "+p.Remedy.Command)
	}
	for _, r := range m.Resolved {
		paragraphs = append(paragraphs, "resolved: "+r.Title)
	}

	headline, _, _ := strings.Cut(paragraphs[0], "\n")
	m.Subject = "Mica: " + headline
	if total > 1 {
		m.Subject += fmt.Sprintf(", and %d more", total-1)
	}

	m.More = total - len(paragraphs)
	if m.More > 0 {
		paragraphs = append(paragraphs, fmt.Sprintf("%d more changes are not listed. `mica problem list` shows all problems.", m.More))
	}
	if console != "" {
		paragraphs = append(paragraphs, console+"/problems")
	}
	m.Text = strings.Join(paragraphs, "\n\n")
}
