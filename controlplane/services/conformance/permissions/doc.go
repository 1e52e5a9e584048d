// Package permissions tests what policies can rely on in every registered action: the documented condition keys are
// set, a role needs iam:PassRole, and a KMS key needs a permission on that key. The tests fill every member of a
// request and look at the resources that the front would authorize. A service that needs existing resources for that
// has a file here with its fixture.
package permissions
