package console

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

var (
	errNotOperator = errors.New("this request requires the root user of the operator account")
	errNotTeacher  = errors.New("this request requires the operator, or a teacher of the class that it names")
)

// teaches reports whether a session may run a class, which may be nil.
func (s *session) teaches(class *model.Class) bool {
	return s.Root && class != nil && slices.Contains(class.Teachers, s.Account)
}

// classesOf returns the names of the classes that a session teaches.
func (c *Console) classesOf(s *session) (names []string) {
	for class := range store.Classes.List(c.cfg.DB.Stale()) {
		if s.teaches(class) {
			names = append(names, class.Name)
		}
	}
	return names
}

// confineToClass refuses a request unless it is about a class that the session teaches. It makes the query of a list say so.
func (c *Console) confineToClass(s *session, route operator.Route, ids []string, query url.Values) error {
	classes := c.classesOf(s)
	switch {
	case !route.Teachers:
		return errNotOperator
	case len(classes) == 0:
		return fmt.Errorf("%w, or of an account that teaches a class", errNotOperator)
	case route.Pattern == "GET classes":
		query.Set("teacher", s.Account)
		return nil
	}

	class := norm.NFC.String(append(ids, query.Get("class"))[0])
	if strings.Contains(route.Pattern, " accounts/") {
		class = ptr.Val(store.ClassMembers.Get(c.cfg.DB.Stale(), ids[0])).Class
	}
	if !slices.Contains(classes, class) {
		return fmt.Errorf("%w; you teach %s", errNotTeacher, strings.Join(classes, ", "))
	}
	if len(ids) == 0 {
		query.Set("class", class)
	}
	return nil
}
