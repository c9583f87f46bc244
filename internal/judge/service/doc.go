// Package service has the services that judged nodes can call.
package service
