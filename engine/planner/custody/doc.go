// Package custody keeps a plan from duplicating or taking what CloudFormation manages (S5), and describes a stack that is
// on trial. Start at [CheckCloudFormation].
package custody
