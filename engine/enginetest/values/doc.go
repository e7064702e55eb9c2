// Package values has only tests. They deploy real types to the simulated cloud, and check values that the template does not fix:
// those that are not known yet, attributes that move, and properties that AWS or others manage.
package values
