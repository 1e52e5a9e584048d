package wire

// Access is what a call is about to do, as policies speak of it.
type Access struct {
	Action string // ec2:RunInstances
	// Resources says what the call is about. It is called only for those whose policies have to
	// be evaluated. None: the action is about no resource, and policies have "*".
	Resources func() []Resource
}

// Resource is something that a call names or makes.
type Resource struct {
	ARN string
	// Action is another one that the call needs on it, such as ec2:CreateTags; empty is its own.
	Action string
	// Keys are the condition keys that policies can look at with this resource, such as
	// aws:ResourceTag/team or ec2:InstanceType.
	Keys map[string][]string
}

// ResourcesOf says what the requests of a service's actions are about. The function gets the
// action's name. It may read the state, and must not fail for what is not there: the handler
// will say so.
func (r *Registry[C]) ResourcesOf(service string, of func(c C, action string, in Input) []Resource) {
	r.about[service] = of
}

// Resources says what the requests of one action are about, where the service has no ResourcesOf.
func Resources[C, In any, PIn interface {
	*In
	Input
}](r *Registry[C], name string, of func(C, *In) []Resource) {
	a := r.must(name)
	a.resources = func(c C, in Input) []Resource { return of(c, (*In)(in.(PIn))) }
	if r.about[a.Of.Name] == nil {
		r.about[a.Of.Name] = func(C, string, Input) []Resource { return nil }
	}
}

// Resources returns what a request of an action is about.
func (r *Registry[C]) Resources(a *Action[C], c C, in Input) []Resource {
	if a.resources != nil {
		return a.resources(c, in)
	}
	if of := r.about[a.Of.Name]; of != nil {
		return of(c, a.Name, in)
	}
	return nil
}

// SaysResources reports whether a service has said what its requests are about.
func (r *Registry[C]) SaysResources(s *Service) bool { return r.about[s.Name] != nil }
