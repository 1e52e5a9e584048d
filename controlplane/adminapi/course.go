package adminapi

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi/safecsv"

	"github.com/micacloud/mica/controlplane/services/course"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// PathCourse lists the progress of accounts in the course. With the parameter "class", it lists all students of that
// class. Otherwise it lists the accounts that have completed a step.
const PathCourse = "/v1/course"

// CourseProgress is one account's row in the teacher's table.
type CourseProgress struct {
	Account, Name string
	Student       string `json:",omitempty"` // the person's name in the roster
	// Details has all that the roster says about the person.
	Details Student `json:",omitzero"`
	course.Progress
}

// Gradebook is the progress of several accounts.
type Gradebook []CourseProgress

// WriteCSV writes a row for each account, with the completed steps of each exercise.
func (g Gradebook) WriteCSV(w io.Writer) error {
	header := append(slices.Clone(studentColumns), "account", "finished-exercises", "completed-steps", "latest-step")
	for _, e := range course.Exercises() {
		header = append(header, fmt.Sprintf("%s (%d)", e.ID, len(e.Steps)))
	}

	lines := [][]string{header}
	for _, p := range g {
		var steps int
		var exercises []string
		for _, e := range p.Exercises {
			steps, exercises = steps+e.Completed, append(exercises, strconv.Itoa(e.Completed))
		}
		latest := ""
		if !p.Latest.IsZero() {
			latest = p.Latest.UTC().Format(time.RFC3339)
		}
		lines = append(lines, slices.Concat(p.Details.cells(), []string{p.Name, strconv.Itoa(p.Finished), strconv.Itoa(steps), latest}, exercises))
	}
	return safecsv.Write(w, lines)
}

func (a *API) courseProgress(r *http.Request) (Gradebook, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	class := r.FormValue("class")
	if class != "" && store.Classes.Get(v, class) == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "NotFound", "the class %q does not exist", apierr.Clip(class))
	}
	out := Gradebook{}
	for account := range store.Accounts.List(v) {
		member := ptr.Val(store.ClassMembers.Get(v, account.ID))
		if (class != "" && member.Class == class) || (class == "" && store.CourseStepsByAccount.Has(v, account.ID)) {
			out = append(out, CourseProgress{account.ID, account.Name, member.Student.Name, Student(member.Student), course.Summarize(v, account.ID)})
		}
	}
	slices.SortStableFunc(out, func(x, y CourseProgress) int { return cmp.Compare(x.Name, y.Name) })
	return out, nil
}
