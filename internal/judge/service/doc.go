// Package service has the services that judged nodes can call: the key-value stores lin-kv, seq-kv and lww-kv,
// and the timestamp oracle lin-tso. They answer as Maelstrom's services of the same names do.
//
// The package has no goroutines, no clock and no I/O. The same seed and requests give the same replies.
//
//	services := service.New(seed)
//	reply, err := services.Handle("lin-kv", service.Caller{Name: "n0"}, []byte(`{"type":"read","key":"x","msg_id":1}`))
package service
