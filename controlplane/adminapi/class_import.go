package adminapi

import (
	"encoding/json"
	"net/http"

	"golang.org/x/text/unicode/norm"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// RosterImport is a request to make a class match a roster. It succeeds for all students or for none.
type RosterImport struct {
	Roster []byte `json:"roster"`
	roster.Options
	LinkOptions
	classes.Choices
	DryRun bool `json:"dry_run,omitempty"`
}

// RosterResult says how a roster was read, and how it differs from the class. A dry run has no links.
type RosterResult struct {
	Format    roster.Format  `json:"format"`
	Changes   []RosterChange `json:"changes"`
	Unchanged int            `json:"unchanged"`
	SignInLinks
}

// RosterChange is what an import does for one student.
type RosterChange struct {
	Action      classes.Action `json:"action"`
	AccountName string         `json:"account_name"`
	Student
	Before *Student `json:"before,omitempty"` // if the details change

	Line    int    `json:"line,omitempty"`
	Warning string `json:"warning,omitempty"`
	// Namesake is the account that the line gets if the request's Same names the line.
	Namesake string `json:"namesake,omitempty"`
}

func (a *API) importRoster(r *http.Request) (any, error) {
	var in RosterImport
	if err := json.NewDecoder(http.MaxBytesReader(nil, r.Body, 2*roster.MaxBytes)).Decode(&in); err != nil {
		return nil, apierr.New("InvalidParameterValue", "invalid import request: %v", err)
	}
	list, err := roster.Parse(in.Roster, in.Options)
	if err != nil {
		return nil, apierr.New("InvalidRoster", "%v", err)
	}
	if err := a.prepareLinks(&in.LinkOptions); err != nil {
		return nil, err
	}
	if in.DryRun {
		v, c, err := a.readClass(r)
		if err != nil {
			return nil, err
		}
		differences, err := classes.Compare(v, c, list.Students, in.Choices)
		return rosterResult(list, differences), err
	}

	var out RosterResult
	_, err = a.updateClass(r, "ImportRoster", func(tx *store.Tx, c *model.Class) (any, error) {
		differences, err := classes.Compare(tx, c, list.Students, in.Choices)
		if err != nil {
			return nil, err
		}
		invite, err := a.classCloud().Import(tx, c, differences)
		if err != nil {
			return nil, err
		}
		out = rosterResult(list, differences)
		out.SignInLinks, err = a.issueLinks(tx, c, invite, in.LinkOptions)
		return nil, err
	})
	if err == nil && in.Mail {
		a.mailLinks(r.Context(), norm.NFC.String(r.PathValue("class")), out.Links)
	}
	return out, err
}

func rosterResult(list *roster.Roster, differences []classes.Difference) RosterResult {
	out := RosterResult{list.Format, []RosterChange{}, len(list.Students), SignInLinks{Links: []SignInLink{}}}
	for _, d := range differences {
		change := RosterChange{
			Action: d.Action, AccountName: d.AccountName, Student: Student(d.Student), Line: d.Line, Warning: d.Warning, Namesake: d.Namesake,
		}
		if d.Member != nil && d.Member.Student != d.Student {
			change.Before = new(Student(d.Member.Student))
		}
		if d.Action != classes.Keep && d.Action != classes.Suspend {
			out.Unchanged--
		}
		out.Changes = append(out.Changes, change)
	}
	return out
}
