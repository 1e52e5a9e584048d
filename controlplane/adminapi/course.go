package adminapi

import (
	"cmp"
	"net/http"
	"slices"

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
	course.Progress
}

func (a *API) courseProgress(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	class := r.FormValue("class")
	if class != "" && store.Classes.Get(v, class) == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "NotFound", "the class %q does not exist", apierr.Clip(class))
	}
	out := []CourseProgress{}
	for account := range store.Accounts.List(v) {
		member := ptr.Val(store.ClassMembers.Get(v, account.ID))
		if class != "" && member.Class == class || class == "" && store.CourseStepsByAccount.Has(v, account.ID) {
			out = append(out, CourseProgress{account.ID, account.Name, member.Student.Name, course.Summarize(v, account.ID)})
		}
	}
	slices.SortStableFunc(out, func(x, y CourseProgress) int { return cmp.Compare(x.Name, y.Name) })
	return out, nil
}
