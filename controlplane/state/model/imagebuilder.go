package model

import (
	"time"
)

// BuilderResource is a component, recipe, configuration, pipeline or image of Image Builder.
type BuilderResource struct {
	ID string // its ARN, which also has its kind
	Owned
	// Spec is the resource as the API shows it, in JSON. It has scripts and user data.
	Spec string `sealed:"own"`
	Tags Tags
	// Uses has the ARNs of the resources that cannot be deleted before this one.
	Uses []string
	// Edit records who created the resource. It matters for components and images, because a recipe can select their
	// newest version.
	Edit Edit `since:"24,optional"`

	// The remaining fields are for pipelines.
	ActsFor  Delegation
	Due      time.Time
	Failures int64  // scheduled builds that have failed in a row
	Problem  string // why the last scheduled build has failed or could not begin
}

// ImageBuild is the progress of the BuilderResource with the same ID.
type ImageBuild struct {
	ID string
	Owned
	Pipeline  string
	Scheduled bool
	ActsFor   Delegation
	// Parent and Components are the AMI and the components' ARNs to which the recipe's references were resolved.
	Parent     string
	Components []string
	Steps      []BuildStep

	Instance string            // the instance that was launched last
	AMIs     map[string]string // by region
	OS       string

	Status, Reason string
	// Abandon is a reason to cancel the build. A restore sets it.
	Abandon        string
	Created, Ended time.Time
}

// BuildStep is one step of an ImageBuild.
type BuildStep struct {
	Workflow     string // BUILD, TEST or DISTRIBUTION
	Name, Action string
	// Component and Position locate a component's step: the index in ImageBuild.Components, and that among the component's steps.
	Component, Position int

	Status, Message string
	Attempts        int
	Instance        string
	Command         string // the ID in Run Command
	Started, Ended  time.Time
}
