public: file
