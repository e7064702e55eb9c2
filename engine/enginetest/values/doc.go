// Package values tests values that the template does not determine: values that are not known yet, attributes that
// change, and properties that AWS or others manage. It contains only tests, which deploy real types to the simulated
// cloud.
package values
