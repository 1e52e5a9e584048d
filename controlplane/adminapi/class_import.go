package adminapi

import (
	"encoding/json"
	"net/http"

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
	// SuspendMissing suspends the accounts of students whom the roster does not list.
	SuspendMissing bool `json:"suspend_missing,omitempty"`
	DryRun         bool `json:"dry_run,omitempty"`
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
	if _, err := in.life(); err != nil {
		return nil, err
	}
	if in.DryRun {
		v, c, err := a.readClass(r)
		if err != nil {
			return nil, err
		}
		differences, err := classes.Compare(v, c, list.Students, in.SuspendMissing)
		return rosterResult(list, differences), err
	}
	return a.updateClass(r, "ImportRoster", func(tx *store.Tx, c *model.Class) (any, error) {
		differences, err := classes.Compare(tx, c, list.Students, in.SuspendMissing)
		if err != nil {
			return nil, err
		}
		invite, err := a.classCloud().Import(tx, c, differences)
		if err != nil {
			return nil, err
		}
		out := rosterResult(list, differences)
		out.SignInLinks, err = a.issueLinks(tx, c, invite, in.LinkOptions)
		return out, err
	})
}

func rosterResult(list *roster.Roster, differences []classes.Difference) RosterResult {
	out := RosterResult{list.Format, []RosterChange{}, len(list.Students), SignInLinks{Links: []SignInLink{}}}
	for _, d := range differences {
		change := RosterChange{Action: d.Action, AccountName: d.AccountName, Student: Student(d.Student)}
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
